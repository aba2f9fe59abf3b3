# Renews what is pinned, but for the containers of workflows, which Dependabot doesn't know. If you renew one, take its
# digest from the registry.
version: 2
updates:
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
    groups: {actions: {patterns: ["*"]}}
  - package-ecosystem: docker # an image of both folders has to be the same
    directories: [/config/quorum/base, /config/quorum/roles]
    schedule: {interval: weekly}
    groups: {quorum: {patterns: ["*"]}}
  - package-ecosystem: pip
    directory: /tools
    schedule: {interval: weekly}
    groups: {patroni: {patterns: ["*"]}}
  - package-ecosystem: maven
    directories: [/, /tools/debezium]
    schedule: {interval: weekly}
    groups: {java: {patterns: ["*"]}}
  - package-ecosystem: gomod
    directories: [/tools, "/tools/*"]
    schedule: {interval: weekly}
    groups: {tools: {patterns: ["*"]}}
