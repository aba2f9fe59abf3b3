apiVersion: v1
kind: Namespace
metadata: {name: orders}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: permit, namespace: default}
spec: {renewTime: "2100-01-01T00:00:00.000000Z", leaseDurationSeconds: 1}
---
# No instance may hold its Cluster's Lease after the permit has ended. Giving the Lease up is always allowed.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: primary-lease}
spec:
  failurePolicy: Fail
  paramKind: {apiVersion: coordination.k8s.io/v1, kind: Lease}
  matchConstraints:
    resourceRules:
      - {apiGroups: [coordination.k8s.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [leases]}
  validations:
    - expression: >-
        object.spec.?holderIdentity.orValue('') == '' || object.spec.leaseDurationSeconds <= 6 &&
        timestamp(object.spec.renewTime) < timestamp(params.spec.renewTime) + duration(string(params.spec.leaseDurationSeconds) + 's')
      message: the permit of this city has ended
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: primary-lease}
spec:
  policyName: primary-lease
  validationActions: [Deny]
  paramRef: {name: permit, namespace: default, parameterNotFoundAction: Deny}
  matchResources:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: orders}}
