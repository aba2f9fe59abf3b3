# HAProxy as the Service orders-rw of the stretched cluster. It asks each member whether it is primary, as Patroni's manual
# advises, but every second instead of every three, and it believes the first answer.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: orders-stretched
resources: ["{{here}}/base"]
configMapGenerator:
  - name: haproxy
    literals:
      - |
        haproxy.cfg=global
          maxconn 200
        listen primary
          bind :5432
          timeout connect 2s
          timeout client 30m
          timeout server 30m
          timeout check 5s
          option httpchk OPTIONS /primary
          default-server check port 8008 inter 1s fall 1 rise 1 on-marked-down shutdown-sessions
          {{servers}}
