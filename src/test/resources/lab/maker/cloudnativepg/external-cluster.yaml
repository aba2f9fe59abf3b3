    - name: {{name}}
      connectionParameters: {host: {{host}}, user: streaming_replica, dbname: postgres, sslmode: verify-ca}
      sslCert: {name: {{own}}-replication, key: tls.crt}
      sslKey: {name: {{own}}-replication, key: tls.key}
      sslRootCert: {name: orders-db-ca, key: ca.crt}
