# Alerts about Siaga itself, for the Prometheus of one city. What happens to an estate Siaga tells by itself (siaga-notifications); these are for what it can't
# tell, or for those who want to hear of it from Prometheus. Each names its runbook. Tested by promtool with src/test/promtool/alerts.yaml.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: siaga, namespace: siaga-system}
spec:
  groups:
    - name: siaga-operator
      rules:
        - alert: SiagaDown
          expr: absent(up{job="siaga"} == 1)
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: No Siaga runs in this city
            description: Nobody renews the permits of this city. A primary here is fenced when its permit expires, and another city takes over.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagadown
        - alert: SiagaShardDown
          expr: group by (job) (max_over_time(up{job=~"siaga-shard-.+"}[1h])) unless group by (job) (up == 1)
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: No replica of {{ $labels.job }} runs
            description: Nobody renews the permits of this shard's estates. Their primaries in this city stop, and other cities take over.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagasharddown
        - alert: SiagaWithoutReserve
          expr: count(up{job="siaga"} == 1) < 2
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: One replica of Siaga only
            description: If it fails too, a primary in this city stops within lease.duration.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagawithoutreserve
        - alert: SiagaLeaderless
          expr: (count(siaga_epoch offset 10m) > 0) unless on () (count(siaga_epoch) > 0)
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: Siaga's operator has no leader
            description: Estates that were reported ten minutes ago are not reported any more. Permits are still renewed, but nothing is decided.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagaleaderless
        - alert: SiagaRenewalsSlow
          expr: histogram_quantile(0.99, sum by (le) (rate(siaga_permit_renewal_delay_seconds_bucket[5m]))) > 2
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: Renewing permits takes more than two seconds
            description: It takes {{ $value | humanizeDuration }} from the quorum's answer to the permit (p99). If it takes much longer, permits expire and primaries stop.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagarenewalsslow
        - alert: SiagaRefused
          expr: max by (kind, namespace, name) (siaga_refusals) > 0
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: Siaga can't do what {{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} needs
            description: This city refuses {{ $value }} of its steps, most likely writes to the API server. Siaga does the rest, and tries again each minute. The condition Applied says what is refused and why.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagarefused
        - alert: SiagaCertificateEnds
          # Two weeks before, or in the last fifth of a short life: cert-manager renews in the last third.
          expr: min by (certificate, namespace, member) ((siaga_certificate_not_after_timestamp_seconds - time()) < clamp_max((siaga_certificate_not_after_timestamp_seconds - siaga_certificate_not_before_timestamp_seconds) / 5, 14 * 86400))
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: The certificate {{ $labels.certificate }} {{ $labels.member }} expires soon
            description: It has {{ $value | humanizeDuration }} left. Without it, this city can't keep a primary.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagacertificateends
    - name: siaga-estates
      rules:
        - alert: SiagaPermitRunningOut
          expr: min by (namespace, policy, city) (min_over_time(siaga_permit_remaining_seconds[2m])) < 2.5 and on (namespace, policy, city) min_over_time(siaga_primacy_holder[2m]) == 1
          labels: {severity: critical}
          annotations:
            summary: The permit of {{ $labels.namespace }}/{{ $labels.policy }} nearly expired in {{ $labels.city }}
            description: Only {{ $value | humanizeDuration }} were left of it. When it expires, the primary of {{ $labels.city }} stops accepting writes.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagapermitrunningout
        - alert: SiagaQuorumLost
          expr: siaga_quorum_reachable == 0 unless siaga_quorum_refusing == 1
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: No majority of the quorum answers {{ $labels.city }}
            description: "{{ $labels.namespace }}/{{ $labels.policy }} can't fail over from or to {{ $labels.city }}; a primary here has been fenced."
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagaquorumlost
        - alert: SiagaQuorumRefuses
          expr: siaga_quorum_refusing == 1
          labels: {severity: critical}
          annotations:
            summary: The quorum refuses the writes of {{ $labels.city }}
            description: "It answers, and a primary of {{ $labels.namespace }}/{{ $labels.policy }} in {{ $labels.city }} is fenced all the same. The condition QuorumReachable says why: most likely its space is used up."
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagaquorumrefuses
        - alert: SiagaWitnessDown
          expr: siaga_witness_reachable == 0
          for: 1m
          labels: {severity: warning}
          annotations:
            summary: The witness doesn't answer {{ $labels.city }}
            description: "{{ $labels.namespace }}/{{ $labels.policy }} still takes writes, but they stop if one city is lost too."
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagawitnessdown
        - alert: SiagaQuorumSpaceLow
          expr: max(siaga_quorum_space_used) > 0.8
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: The quorum's space runs out
            description: A member has used {{ $value | humanizePercentage }} of it. Once it is all used, no city accepts writes.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagaquorumspacelow
        - alert: SiagaQuorumPartsRefused
          expr: max(siaga_quorum_parts_refused) > 0
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: Somebody writes to the quorum what isn't Siaga's
            description: "{{ $value }} of the documents that cities exchange are longer than anything Siaga writes, and are left out. The condition QuorumSound of the FailoverPolicies names them."
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagaquorumpartsrefused
        - alert: SiagaNoPrimary
          # Before its first epoch, as in a dry run, a database writes without a holder.
          expr: max by (namespace, policy) (siaga_primacy_holder) == 0 unless max by (namespace, policy) (siaga_epoch) == 0
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: No city has the primary role of {{ $labels.namespace }}/{{ $labels.policy }}
            description: Nothing accepts writes. Conditions and Events of the FailoverPolicy say what is waited for.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siaganoprimary
        - alert: SiagaNoCandidate
          expr: siaga_candidates == 0 and on (namespace, policy) max by (namespace, policy) (siaga_primacy_holder) == 1
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: No city could take {{ $labels.namespace }}/{{ $labels.policy }} over
            description: The primary works, but if it died now, writes would stop or more than the RPO would be lost.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siaganocandidate
        - alert: SiagaCommitsStalled
          expr: siaga_commits_stalled == 1
          for: 15s
          labels: {severity: critical}
          annotations:
            summary: Commits of {{ $labels.namespace }}/{{ $labels.policy }} wait for other cities
            description: Too few of them receive the WAL of {{ $labels.city }}. Nothing is lost, and nothing is acknowledged. The condition Synchronous says what to do.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagacommitsstalled
        - alert: SiagaCommitsUnsafe
          expr: siaga_commits_safe == 0
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: A failover of {{ $labels.namespace }}/{{ $labels.policy }} may lose acknowledged writes
            description: The policy asks for synchronous replication, but Siaga can't verify it in {{ $labels.city }}. The condition Synchronous says why.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagacommitsunsafe
        - alert: SiagaEvidenceStale
          expr: siaga_evidence_age_seconds > 30
          for: 30s
          labels: {severity: critical}
          annotations:
            summary: Siaga can't see Patroni of {{ $labels.namespace }}/{{ $labels.policy }} in {{ $labels.city }}
            description: The last successful poll was {{ $value | humanizeDuration }} ago. A permit isn't renewed without one.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagaevidencestale
        - alert: SiagaFenceUnsound
          expr: siaga_fence_sound == 0
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.city }} can't be fenced"
            description: While it is primary of {{ $labels.namespace }}/{{ $labels.policy }}, a failover may wait for kubectl siaga confirm-stopped. The condition Fenced says why.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagafenceunsound
        - alert: SiagaFenceUnconfirmed
          expr: max by (namespace, policy) (siaga_fence_unconfirmed) == 1
          labels: {severity: critical}
          annotations:
            summary: "The failover of {{ $labels.namespace }}/{{ $labels.policy }} waits for your confirmation"
            description: Fencing doesn't work in the old primary city. Make sure that its primary has stopped, and then run kubectl siaga confirm-stopped CITY.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagafenceunconfirmed
        - alert: SiagaDecisionsFlapping
          expr: sum by (namespace, policy) (increase(siaga_decisions_total[15m])) > 30
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: Siaga's decisions are flapping for {{ $labels.namespace }}/{{ $labels.policy }}
            description: It decided {{ $value | humanize }} times in a quarter of an hour. Something keeps the estate from settling.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagadecisionsflapping
        - alert: SiagaPrimaryMoved
          expr: changes(siaga_epoch[15m]) > 0
          labels: {severity: info}
          annotations:
            summary: The estate {{ $labels.namespace }}/{{ $labels.policy }} had a failover or a switchover
            description: status.history of the FailoverPolicy says from where, to where, why, how long it took and what was lost.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagaprimarymoved
        - alert: SiagaLevelOne
          expr: siaga_level == 1
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: "Siaga 1 for {{ $labels.namespace }}/{{ $labels.policy }}"
            description: Writes are stopped or data is at risk; status.levelReasons says by what.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagalevelone
        - alert: SiagaLevelTwo
          expr: siaga_level == 2
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: "Siaga 2 for {{ $labels.namespace }}/{{ $labels.policy }}"
            description: One more failure stops writes or loses more than the RPO; status.levelReasons says why.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagaleveltwo
        - alert: SiagaCityOverloaded
          expr: siaga_city_requests_per_second > siaga_city_capacity_requests_per_second
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.city }} gets more requests than its capacity"
            description: "{{ $value | humanize }} requests a second, beyond peak and headroom of its CityCluster."
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagacityoverloaded
        - alert: SiagaServiceLevelBlind
          expr: siaga_slo_blind == 1
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: A service level of {{ $labels.namespace }} can't be measured
            description: The condition Evaluated of the ServiceSLO says what is missing.
            runbook_url: https://placeholder.example.org/siaga/blob/main/docs/runbooks.md#siagaservicelevelblind
