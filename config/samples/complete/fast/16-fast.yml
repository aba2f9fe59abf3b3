# It overrides 10-estate.yml and 12-promotion.yml. A cluster that already runs gets these values by patronictl edit-config.
bootstrap:
  dcs:
    ttl: 20
    loop_wait: 2
    retry_timeout: 3
    postgresql:
      pre_promote: python3 /etc/patroni/guard-promotion.py --scope orders-db --data /var/lib/postgresql/data/pgdata --after 7
