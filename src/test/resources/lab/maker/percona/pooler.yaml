# What docs/applications.md adds to each PerconaPGCluster.
spec:
  proxy:
    pgBouncer:
      replicas: 1
      config:
        databases: {orders: host=orders-rw}
        global:
          admin_users: _crunchypgbouncer
          server_tls_sslmode: verify-ca
          pool_mode: transaction
          default_pool_size: "5"
          server_connect_timeout: "2"
          server_login_retry: "1"
