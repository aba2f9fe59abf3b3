# It overrides 10-estate.yml. A cluster that already runs gets these values by patronictl edit-config.
bootstrap:
  dcs:
    ttl: 20
    loop_wait: 2
    retry_timeout: 3
