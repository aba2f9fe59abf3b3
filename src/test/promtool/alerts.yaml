# Each alert of config/components/monitoring/alerts.yaml: what makes it fire, and what does not. AlertsIT puts the rules beside this file and runs promtool.
rule_files: [rules.yaml]
evaluation_interval: 15s
tests:
  - name: SiagaDown fires
    interval: 1m
    input_series:
      - {series: 'up{job="siaga", pod="siaga-0"}', values: '1x3 0x40'}
      - {series: 'up{job="siaga", pod="siaga-1"}', values: '1x3 0x40'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaDown", alertstate="firing"})'
        eval_time: 8m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaDown stays silent
    interval: 1m
    input_series:
      - {series: 'up{job="siaga", pod="siaga-0"}', values: '1x40'}
      - {series: 'up{job="siaga", pod="siaga-1"}', values: '1x40'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaDown", alertstate="firing"})'
        eval_time: 8m
        exp_samples: []
  - name: SiagaShardDown fires
    interval: 1m
    input_series:
      - {series: 'up{job="siaga", pod="siaga-0"}', values: '1x40'}
      - {series: 'up{job="siaga-shard-a", pod="siaga-shard-a-0"}', values: '1x3 stale'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaShardDown", alertstate="firing"})'
        eval_time: 8m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaShardDown stays silent
    interval: 1m
    input_series:
      - {series: 'up{job="siaga-shard-a", pod="siaga-shard-a-0"}', values: '1x3 0x40'}
      - {series: 'up{job="siaga-shard-a", pod="siaga-shard-a-1"}', values: '1x40'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaShardDown", alertstate="firing"})'
        eval_time: 8m
        exp_samples: []
  - name: SiagaWithoutReserve fires
    interval: 1m
    input_series:
      - {series: 'up{job="siaga", pod="siaga-0"}', values: '1x60'}
      - {series: 'up{job="siaga", pod="siaga-1"}', values: '0x60'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaWithoutReserve", alertstate="firing"})'
        eval_time: 20m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: SiagaWithoutReserve stays silent
    interval: 1m
    input_series:
      - {series: 'up{job="siaga", pod="siaga-0"}', values: '1x60'}
      - {series: 'up{job="siaga", pod="siaga-1"}', values: '1x60'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaWithoutReserve", alertstate="firing"})'
        eval_time: 20m
        exp_samples: []
  - name: SiagaLeaderless fires
    interval: 1m
    input_series:
      - {series: 'siaga_epoch{namespace="orders", policy="orders", city="jakarta"}', values: '3x8 _x30'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaLeaderless", alertstate="firing"})'
        eval_time: 16m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaLeaderless stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_epoch{namespace="orders", policy="orders", city="jakarta"}', values: '3x40'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaLeaderless", alertstate="firing"})'
        eval_time: 16m
        exp_samples: []
  - name: SiagaRenewalsSlow fires
    interval: 1m
    input_series:
      - {series: 'siaga_permit_renewal_delay_seconds_bucket{le="2.0"}', values: '0+0x40'}
      - {series: 'siaga_permit_renewal_delay_seconds_bucket{le="3.0"}', values: '0+100x40'}
      - {series: 'siaga_permit_renewal_delay_seconds_bucket{le="+Inf"}', values: '0+100x40'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaRenewalsSlow", alertstate="firing"})'
        eval_time: 15m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: SiagaRenewalsSlow stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_permit_renewal_delay_seconds_bucket{le="0.1"}', values: '0+100x40'}
      - {series: 'siaga_permit_renewal_delay_seconds_bucket{le="+Inf"}', values: '0+100x40'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaRenewalsSlow", alertstate="firing"})'
        eval_time: 15m
        exp_samples: []
  - name: SiagaRefused fires
    interval: 1m
    input_series:
      - {series: 'siaga_refusals{kind="FailoverPolicy", namespace="orders", name="orders", pod="siaga-0"}', values: '0 2x10'}
    promql_expr_test:
      - expr: 'count by (severity, name) (ALERTS{alertname="SiagaRefused", alertstate="firing"})'
        eval_time: 4m
        exp_samples: [{labels: '{severity="warning", name="orders"}', value: 1}]
  - name: SiagaRefused stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_refusals{kind="FailoverPolicy", namespace="orders", name="orders", pod="siaga-0"}', values: '0 1 stale _x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaRefused", alertstate="firing"})'
        eval_time: 9m
        exp_samples: []
  - name: SiagaPermitRunningOut fires
    interval: 1m
    input_series:
      - {series: 'siaga_permit_remaining_seconds{namespace="orders", policy="orders", city="jakarta"}', values: '9 6 1.5 9 9'}
      - {series: 'siaga_primacy_holder{namespace="orders", policy="orders", city="jakarta"}', values: '1x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaPermitRunningOut", alertstate="firing"})'
        eval_time: 2m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaPermitRunningOut stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_permit_remaining_seconds{namespace="orders", policy="orders", city="bandung"}', values: '0x10'}
      - {series: 'siaga_primacy_holder{namespace="orders", policy="orders", city="bandung"}', values: '0x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaPermitRunningOut", alertstate="firing"})'
        eval_time: 2m
        exp_samples: []
  - name: SiagaQuorumLost fires
    interval: 1m
    input_series:
      - {series: 'siaga_quorum_reachable{namespace="orders", policy="orders", city="jakarta"}', values: '1 0x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaQuorumLost", alertstate="firing"})'
        eval_time: 4m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaQuorumLost stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_quorum_reachable{namespace="orders", policy="orders", city="jakarta"}', values: '1 1 0 1x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaQuorumLost", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
  - name: SiagaQuorumLost leaves it to SiagaQuorumRefuses where the quorum answers
    interval: 1m
    input_series:
      - {series: 'siaga_quorum_reachable{namespace="orders", policy="orders", city="jakarta"}', values: '1 0x10'}
      - {series: 'siaga_quorum_refusing{namespace="orders", policy="orders", city="jakarta"}', values: '0 1x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaQuorumLost", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
  - name: SiagaQuorumRefuses fires
    interval: 1m
    input_series:
      - {series: 'siaga_quorum_refusing{namespace="orders", policy="orders", city="jakarta"}', values: '0 1x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaQuorumRefuses", alertstate="firing"})'
        eval_time: 1m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaQuorumRefuses stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_quorum_refusing{namespace="orders", policy="orders", city="jakarta"}', values: '0x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaQuorumRefuses", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
  # Of a year 13 days are left, and of a day 4 hours.
  - name: SiagaCertificateEnds fires
    interval: 1m
    input_series:
      - {series: 'siaga_certificate_not_before_timestamp_seconds{certificate="patroni", namespace="orders", member="orders-db-0"}', values: '-30412800x10'}
      - {series: 'siaga_certificate_not_after_timestamp_seconds{certificate="patroni", namespace="orders", member="orders-db-0"}', values: '1123200x10'}
      - {series: 'siaga_certificate_not_before_timestamp_seconds{certificate="quorum-client"}', values: '-72000x10'}
      - {series: 'siaga_certificate_not_after_timestamp_seconds{certificate="quorum-client"}', values: '14400x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaCertificateEnds", alertstate="firing"})'
        eval_time: 7m
        exp_samples: [{labels: '{severity="warning"}', value: 2}]
  # Of a year 15 days are left, and of a day 8 hours.
  - name: SiagaCertificateEnds stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_certificate_not_before_timestamp_seconds{certificate="patroni", namespace="orders", member="orders-db-0"}', values: '-30240000x10'}
      - {series: 'siaga_certificate_not_after_timestamp_seconds{certificate="patroni", namespace="orders", member="orders-db-0"}', values: '1296000x10'}
      - {series: 'siaga_certificate_not_before_timestamp_seconds{certificate="quorum-client"}', values: '-57600x10'}
      - {series: 'siaga_certificate_not_after_timestamp_seconds{certificate="quorum-client"}', values: '28800x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaCertificateEnds", alertstate="firing"})'
        eval_time: 7m
        exp_samples: []
  - name: SiagaQuorumSpaceLow fires
    interval: 1m
    input_series:
      - {series: 'siaga_quorum_space_used{pod="siaga-0"}', values: '0.5 0.81x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaQuorumSpaceLow", alertstate="firing"})'
        eval_time: 4m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: SiagaQuorumSpaceLow stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_quorum_space_used{pod="siaga-0"}', values: '0.79x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaQuorumSpaceLow", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
  - name: SiagaQuorumPartsRefused fires
    interval: 1m
    input_series:
      - {series: 'siaga_quorum_parts_refused{pod="siaga-0"}', values: '0 2x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaQuorumPartsRefused", alertstate="firing"})'
        eval_time: 4m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaQuorumPartsRefused stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_quorum_parts_refused{pod="siaga-0"}', values: '0x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaQuorumPartsRefused", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
  - name: SiagaNoPrimary fires
    interval: 1m
    input_series:
      - {series: 'siaga_primacy_holder{namespace="orders", policy="orders", city="jakarta"}', values: '0x10'}
      - {series: 'siaga_primacy_holder{namespace="orders", policy="orders", city="bandung"}', values: '0x10'}
      - {series: 'siaga_epoch{namespace="orders", policy="orders", city="jakarta"}', values: '1x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaNoPrimary", alertstate="firing"})'
        eval_time: 4m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaNoPrimary stays silent in a dry run
    interval: 1m
    input_series:
      - {series: 'siaga_primacy_holder{namespace="orders", policy="orders", city="jakarta"}', values: '0x10'}
      - {series: 'siaga_epoch{namespace="orders", policy="orders", city="jakarta"}', values: '0x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaNoPrimary", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
  - name: SiagaNoPrimary stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_primacy_holder{namespace="orders", policy="orders", city="jakarta"}', values: '0x10'}
      - {series: 'siaga_primacy_holder{namespace="orders", policy="orders", city="bandung"}', values: '1x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaNoPrimary", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
  - name: SiagaNoCandidate fires
    interval: 1m
    input_series:
      - {series: 'siaga_candidates{namespace="orders", policy="orders", city="jakarta"}', values: '2 0x10'}
      - {series: 'siaga_primacy_holder{namespace="orders", policy="orders", city="jakarta"}', values: '1x12'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaNoCandidate", alertstate="firing"})'
        eval_time: 6m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaNoCandidate stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_candidates{namespace="orders", policy="orders", city="jakarta"}', values: '1x12'}
      - {series: 'siaga_primacy_holder{namespace="orders", policy="orders", city="jakarta"}', values: '1x12'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaNoCandidate", alertstate="firing"})'
        eval_time: 6m
        exp_samples: []
  - name: SiagaCommitsStalled fires
    interval: 1m
    input_series:
      - {series: 'siaga_commits_stalled{namespace="orders", policy="orders", city="jakarta"}', values: '0 1x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaCommitsStalled", alertstate="firing"})'
        eval_time: 4m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaCommitsStalled stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_commits_stalled{namespace="orders", policy="orders", city="jakarta"}', values: '0x12'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaCommitsStalled", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
  - name: SiagaCommitsUnsafe fires
    interval: 1m
    input_series:
      - {series: 'siaga_commits_safe{namespace="orders", policy="orders", city="jakarta"}', values: '1 0x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaCommitsUnsafe", alertstate="firing"})'
        eval_time: 4m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaCommitsUnsafe stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_commits_safe{namespace="orders", policy="orders", city="jakarta"}', values: '1 1 0 1x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaCommitsUnsafe", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
  - name: SiagaEvidenceStale fires
    interval: 1m
    input_series:
      - {series: 'siaga_evidence_age_seconds{namespace="orders", policy="orders", city="jakarta"}', values: '0 31+60x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaEvidenceStale", alertstate="firing"})'
        eval_time: 4m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaEvidenceStale stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_evidence_age_seconds{namespace="orders", policy="orders", city="jakarta"}', values: '0.5x12'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaEvidenceStale", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
  - name: SiagaFenceUnsound fires
    interval: 1m
    input_series:
      - {series: 'siaga_fence_sound{namespace="orders", policy="orders", city="jakarta"}', values: '1 0x12'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaFenceUnsound", alertstate="firing"})'
        eval_time: 9m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: SiagaFenceUnsound stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_fence_sound{namespace="orders", policy="orders", city="jakarta"}', values: '1 0x3 1x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaFenceUnsound", alertstate="firing"})'
        eval_time: 9m
        exp_samples: []
  - name: SiagaFenceUnconfirmed fires
    interval: 1m
    input_series:
      - {series: 'siaga_fence_unconfirmed{namespace="orders", policy="orders", city="bandung"}', values: '0 1x3'}
      - {series: 'siaga_fence_unconfirmed{namespace="orders", policy="orders", city="surabaya"}', values: '0 1x3'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaFenceUnconfirmed", alertstate="firing"})'
        eval_time: 2m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaFenceUnconfirmed stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_fence_unconfirmed{namespace="orders", policy="orders", city="bandung"}', values: '0x4'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaFenceUnconfirmed", alertstate="firing"})'
        eval_time: 2m
        exp_samples: []
  - name: SiagaWitnessDown fires
    interval: 1m
    input_series:
      - {series: 'siaga_witness_reachable{namespace="orders", policy="orders", city="jakarta"}', values: '1 0x5'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaWitnessDown", alertstate="firing"})'
        eval_time: 3m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: SiagaWitnessDown stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_witness_reachable{namespace="orders", policy="orders", city="jakarta"}', values: '1 1 1 0 1'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaWitnessDown", alertstate="firing"})'
        eval_time: 3m
        exp_samples: []
  - name: SiagaDecisionsFlapping fires
    interval: 1m
    input_series:
      - {series: 'siaga_decisions_total{namespace="orders", policy="orders", reason="Following"}', values: '0+5x40'}
      - {series: 'siaga_decisions_total{namespace="orders", policy="orders", reason="Silent"}', values: '0+5x40'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaDecisionsFlapping", alertstate="firing"})'
        eval_time: 25m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: SiagaDecisionsFlapping stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_decisions_total{namespace="orders", policy="orders", reason="Following"}', values: '0 1 2 3 4 5 5x40'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaDecisionsFlapping", alertstate="firing"})'
        eval_time: 25m
        exp_samples: []
  - name: SiagaPrimaryMoved fires
    interval: 1m
    input_series:
      - {series: 'siaga_epoch{namespace="orders", policy="orders", city="jakarta"}', values: '3x5 4x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaPrimaryMoved", alertstate="firing"})'
        eval_time: 8m
        exp_samples: [{labels: '{severity="info"}', value: 1}]
  - name: SiagaPrimaryMoved stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_epoch{namespace="orders", policy="orders", city="jakarta"}', values: '3x20'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaPrimaryMoved", alertstate="firing"})'
        eval_time: 8m
        exp_samples: []
  - name: SiagaLevelOne fires
    interval: 1m
    input_series:
      - {series: 'siaga_level{namespace="orders", policy="orders", city="jakarta"}', values: '0 1x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaLevelOne", alertstate="firing"})'
        eval_time: 4m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
  - name: SiagaLevelOne stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_level{namespace="orders", policy="orders", city="jakarta"}', values: '0 2x10'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaLevelOne", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
  - name: SiagaLevelTwo fires
    interval: 1m
    input_series:
      - {series: 'siaga_level{namespace="orders", policy="orders", city="jakarta"}', values: '2x20'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaLevelTwo", alertstate="firing"})'
        eval_time: 12m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: SiagaLevelTwo stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_level{namespace="orders", policy="orders", city="jakarta"}', values: '3x20'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaLevelTwo", alertstate="firing"})'
        eval_time: 12m
        exp_samples: []
  - name: SiagaCityOverloaded fires
    interval: 1m
    input_series:
      - {series: 'siaga_city_requests_per_second{namespace="orders", policy="orders", city="jakarta"}', values: '4600x20'}
      - {series: 'siaga_city_capacity_requests_per_second{namespace="orders", policy="orders", city="jakarta"}', values: '4500x20'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaCityOverloaded", alertstate="firing"})'
        eval_time: 12m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: SiagaCityOverloaded stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_city_requests_per_second{namespace="orders", policy="orders", city="jakarta"}', values: '_x20'}
      - {series: 'siaga_city_capacity_requests_per_second{namespace="orders", policy="orders", city="jakarta"}', values: '4500x20'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaCityOverloaded", alertstate="firing"})'
        eval_time: 12m
        exp_samples: []
  - name: SiagaServiceLevelBlind fires
    interval: 1m
    input_series:
      - {series: 'siaga_slo_blind{namespace="orders", slo="api", scope="city"}', values: '1x30'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaServiceLevelBlind", alertstate="firing"})'
        eval_time: 20m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
  - name: SiagaServiceLevelBlind stays silent
    interval: 1m
    input_series:
      - {series: 'siaga_slo_blind{namespace="orders", slo="api", scope="city"}', values: '0x30'}
    promql_expr_test:
      - expr: 'count by (severity) (ALERTS{alertname="SiagaServiceLevelBlind", alertstate="firing"})'
        eval_time: 20m
        exp_samples: []
