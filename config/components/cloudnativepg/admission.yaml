# The fence for CloudNativePG. An instance needs its Cluster's Lease to start as primary or to be promoted, and the fencing agent asks by a dry run
# whether it may still hold that Lease. This policy judges both by the city's permit, also when no operator runs. It also keeps a city without a
# permit from leaving replica mode. Each estate's operator binds it to the Cluster's name; a missing permit denies.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: siaga-cloudnativepg
  annotations:
    # Grows with every change of the text below. An operator puts right a policy of its own or an earlier revision and leaves a later one alone.
    siaga.dev/revision: "3"
spec:
  failurePolicy: Fail
  paramKind: {apiVersion: coordination.k8s.io/v1, kind: Lease}
  matchConstraints:
    resourceRules:
      - apiGroups: [coordination.k8s.io, postgresql.cnpg.io]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [leases, clusters]
  variables:
    - name: permit
      expression: "params.metadata.?annotations.orValue({})"
    - name: primary
      expression: "variables.permit[?'siaga.dev/role'].orValue('') == 'primary'"
    - name: member # with synchronous replication: the only instance that may be primary
      expression: "variables.permit[?'siaga.dev/member'].orValue('')"
    - name: switchover
      expression: "variables.permit[?'siaga.dev/handing'].orValue('').startsWith(variables.permit[?'siaga.dev/epoch'].orValue('') + ' ')"
    - name: until
      expression: "timestamp(params.spec.renewTime) + duration(string(params.spec.leaseDurationSeconds) + 's')"
    - name: holder
      expression: "request.resource.resource == 'leases' ? object.?spec.holderIdentity.orValue('') : ''"
    - name: cluster
      expression: "request.resource.resource == 'clusters'"
    # Flux sends a whole manifest as a dry run, with the fields that it ignores. After a failover that would fail at every reconciliation.
    - name: stored
      expression: "variables.cluster && !request.dryRun"
    - name: gitOps
      expression: "request.options.?fieldManager.orValue('') in ['kustomize-controller', 'helm-controller', 'argocd-controller']"
    - name: replica
      expression: "has(object.spec.replica) && (has(object.spec.replica.enabled) ? object.spec.replica.enabled : object.spec.replica.?primary.orValue('') != (object.spec.replica.?self.orValue('') == '' ? object.metadata.name : object.spec.replica.self))"
    - name: wasPrimary
      expression: "oldObject != null && !(has(oldObject.spec.replica) && (has(oldObject.spec.replica.enabled) ? oldObject.spec.replica.enabled : oldObject.spec.replica.?primary.orValue('') != (oldObject.spec.replica.?self.orValue('') == '' ? oldObject.metadata.name : oldObject.spec.replica.self)))"
    - name: hadAgent
      expression: "oldObject != null && oldObject.metadata.?annotations[?'cnpg.io/podPatch'].orValue('').contains('siaga-agent')"
  validations:
    # The agent knows a refusal by the first words of these two messages, and reads the permit's end from the first.
    - expression: "variables.holder == '' || variables.primary && timestamp(object.spec.renewTime) < variables.until"
      messageExpression: "'this instance may not be primary: ' + (variables.primary ? 'the permit of its city ends at ' + string(variables.until) : 'its city has no valid permit')"
    - expression: "variables.holder == '' || variables.member == '' || variables.holder == variables.member"
      message: "this instance may not be primary: it may lack acknowledged writes that other cities have, so Siaga compares them first"
    - expression: "!variables.stored || variables.replica || variables.wasPrimary || variables.primary && !variables.switchover"
      message: "a city without a permit must stay a replica cluster: ask for a switchover with spec.switchover of the FailoverPolicy, and let GitOps ignore spec.replica"
    - expression: "!variables.stored || !variables.replica || !variables.wasPrimary || !variables.primary || variables.switchover"
      message: "this city is primary, and replica mode would stop its writes: ask for a switchover with spec.switchover of the FailoverPolicy, and let GitOps ignore spec.replica"
    # A city that has stopped receiving WAL for a failover must not reconnect. Even a tool that ignores the field writes what it read a moment ago.
    - expression: "!variables.stored || !variables.gitOps || oldObject == null || !variables.replica || variables.wasPrimary || object.spec.replica.source == oldObject.spec.replica.source"
      message: "Siaga chooses the source of this replica cluster: let GitOps ignore spec.replica"
    - expression: "!variables.cluster || !variables.hadAgent || object.metadata.?annotations[?'cnpg.io/podPatch'].orValue('').contains('siaga-agent')"
      message: "without the container siaga-agent in cnpg.io/podPatch nothing stops an old primary: delete the FailoverPolicy before you remove it"
