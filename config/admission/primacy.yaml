# The fence. Patroni keeps its leader lock and its configuration as annotations of Endpoints or ConfigMaps; this policy judges each write of
# them by the city's permit, a Lease. It holds when the operator is dead: a permit that nobody renews ends by itself, and the API server
# refuses the lock from then on. Each estate's operator binds it (namespace, scope label, permit); a missing permit denies.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: siaga-primacy
  annotations:
    # Grows with every change of the text below. An operator puts right a policy of its own or an earlier revision and leaves a later one alone.
    siaga.dev/revision: "8"
spec:
  failurePolicy: Fail
  paramKind: {apiVersion: coordination.k8s.io/v1, kind: Lease}
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [endpoints, configmaps]
  variables:
    - name: annotations
      expression: "has(object.metadata.annotations) ? object.metadata.annotations : {}"
    - name: role
      expression: "has(params.metadata.annotations) && 'siaga.dev/role' in params.metadata.annotations ? params.metadata.annotations['siaga.dev/role'] : ''"
    - name: member # where commits wait for other cities: the only one that may hold the lock
      expression: "variables.role == 'primary' && 'siaga.dev/member' in params.metadata.annotations ? params.metadata.annotations['siaga.dev/member'] : ''"
    - name: handing # by a planned move this city gives primacy away, and stays on standby once it is
      expression: "has(params.metadata.annotations) && 'siaga.dev/handing' in params.metadata.annotations && 'siaga.dev/epoch' in params.metadata.annotations && params.metadata.annotations['siaga.dev/handing'].startsWith(params.metadata.annotations['siaga.dev/epoch'] + ' ')"
    - name: until # of a Lease in an admission expression, renewTime is text
      expression: "timestamp(params.spec.renewTime) + duration(string(params.spec.leaseDurationSeconds) + 's')"
    - name: renews
      expression: "'renewTime' in variables.annotations && 'leader' in variables.annotations && variables.annotations['leader'] != ''"
    # Admission expressions can't parse JSON, so Patroni's configuration is read in steps that cost little whatever its size. First, without escaped
    # backslashes and quotes, each quote begins or ends a text. All lines of an expression begin alike, since tools fold others differently, and the operator
    # would take their text for an edited one.
    - name: plain
      expression: >-
        variables.annotations['config'].replace(r'\\', '~').replace(r'\"', '~')
    # What no JSON has; and names with escaped letters, which could be any.
    - name: unclear
      expression: >-
        variables.plain.matches(r'[\x00-\x08\x0b\x0c\x0e-\x1f]|\\(?:[^/bfnrtu]|u.{0,3}[^0-9A-Fa-f]|u00[2-7][^"]*"\s*:)')
    # The names that make a standby cluster become characters that no text can have.
    - name: marked
      expression: >-
        variables.plain.replace('"standby_cluster"', '\x01').replace('"host"', '\x02').replace('"port"', '\x03').replace('"restore_command"', '\x04')
    - name: text
      expression: >-
        '"[^"\x00-\x1f]*"'
    # Its words. Any number of other names with their values are one, and so are the texts of a list, but for the last.
    - name: words
      expression: >-
        variables.marked.findAll('(?:' + variables.text + r'\s*:\s*(?:' + variables.text + r'|[1-9]\d{0,9})\s*,\s*)+|(?:' + variables.text + r'\s*,\s*){2,}|'
        + variables.text + '|[\\[\\]{},:\x01-\x04]|[^\\[\\]{}",:\\s\x01-\x04]+|"')
    - name: letters
      expression: >-
        {'[': '[', ']': ']', '{': '{', '}': '}', ',': ',', ':': ':', '\x01': 's', '\x02': 'h', '\x03': 'p', '\x04': 'r',
        '"': '?', '""': 'e', 'true': '1', 'false': '0', 'null': '0'}
    # A letter for each word: t for any other text, e for an empty one, 1 for what else counts as a value, 0 for what may not, ? for what is no JSON.
    - name: outline
      expression: >-
        variables.unclear || variables.words.size() > 4000 ? '?' : variables.words.map(w, w in variables.letters ? variables.letters[w] :
        w.startsWith('"') ? (w.endsWith('"') ? 't' : w.matches(r'^"[^"]*"\s*:') ? 't:t,' : 't,t,') :
        w.matches(r'^[1-9]\d{0,99}$') ? '1' : w.matches(r'^-?(?:0|[1-9]\d{0,99})(?:\.\d+)?(?:[eE][+-]?\d+)?$') ? '0' : '?').join('')
    # Then, from the inside out, each list and object becomes a figure: 2 where an object follows somebody, 3 where its standby_cluster does, else 0. Of a
    # name that is there twice Patroni takes the last. What is no JSON stays as it is.
    - name: innermost
      expression: >-
        r'\[(?:\w(?:,\w)*)?\]|\{(?:[a-z]:\w(?:,[a-z]:\w)*)?\}|[^\[\]{}]+|.'
    - name: follows
      expression: >-
        r'(?:h:[1f-z](?:,[^h]:\w)*|p:[1f-z](?:,[^p]:\w)*|r:[1f-z](?:,[^r]:\w)*)\}$'
    - name: standsBy
      expression: >-
        r's:2(?:,[^s]:\w)*\}$'
    - name: level1
      expression: >-
        variables.outline.findAll(variables.innermost).map(p, p.matches(variables.standsBy) ? '3' : p.matches(variables.follows) ? '2' : p.matches(r'^[\[{].') ? '0' : p).join('')
    - name: level2
      expression: >-
        variables.level1.findAll(variables.innermost).map(p, p.matches(variables.standsBy) ? '3' : p.matches(variables.follows) ? '2' : p.matches(r'^[\[{].') ? '0' : p).join('')
    - name: level3
      expression: >-
        variables.level2.findAll(variables.innermost).map(p, p.matches(variables.standsBy) ? '3' : p.matches(variables.follows) ? '2' : p.matches(r'^[\[{].') ? '0' : p).join('')
    - name: level4
      expression: >-
        variables.level3.findAll(variables.innermost).map(p, p.matches(variables.standsBy) ? '3' : p.matches(variables.follows) ? '2' : p.matches(r'^[\[{].') ? '0' : p).join('')
    - name: level5
      expression: >-
        variables.level4.findAll(variables.innermost).map(p, p.matches(variables.standsBy) ? '3' : p.matches(variables.follows) ? '2' : p.matches(r'^[\[{].') ? '0' : p).join('')
    - name: level6
      expression: >-
        variables.level5.findAll(variables.innermost).map(p, p.matches(variables.standsBy) ? '3' : p.matches(variables.follows) ? '2' : p.matches(r'^[\[{].') ? '0' : p).join('')
    - name: level7
      expression: >-
        variables.level6.findAll(variables.innermost).map(p, p.matches(variables.standsBy) ? '3' : p.matches(variables.follows) ? '2' : p.matches(r'^[\[{].') ? '0' : p).join('')
    - name: level8
      expression: >-
        variables.level7.findAll(variables.innermost).map(p, p.matches(variables.standsBy) ? '3' : p.matches(variables.follows) ? '2' : p.matches(r'^[\[{].') ? '0' : p).join('')
    - name: level9
      expression: >-
        variables.level8.findAll(variables.innermost).map(p, p.matches(variables.standsBy) ? '3' : p.matches(variables.follows) ? '2' : p.matches(r'^[\[{].') ? '0' : p).join('')
    - name: staysStandby
      expression: variables.level9 == '3'
    - name: stepsDown # as by a tool that applies what it read a moment ago
      expression: >-
        variables.role == 'primary' && !variables.handing && variables.annotations['config'].contains('"standby_cluster"') && request.operation == 'UPDATE' &&
        has(oldObject.metadata.annotations) && 'config' in oldObject.metadata.annotations &&
        !oldObject.metadata.annotations['config'].contains('"standby_cluster"') && variables.staysStandby
    # An old primary city isn't a standby yet. A human must be able to change its settings, as patronictl resume does. That promotes nobody, since the
    # lock is refused. Only a new database may not be initialized there.
    - name: wasNoStandby
      expression: >-
        request.operation == 'UPDATE' && has(oldObject.metadata.annotations) && 'config' in oldObject.metadata.annotations &&
        !oldObject.metadata.annotations['config'].matches(r'"standby_cluster"|\\u00[2-7]') &&
        ('initialize' in variables.annotations ? variables.annotations['initialize'] : '-') ==
        ('initialize' in oldObject.metadata.annotations ? oldObject.metadata.annotations['initialize'] : '-')
  validations:
    # The fencing agent asks by a dry run, as the leader siaga-agent, for a renewal far ahead. It reads the permit's end from the first of these messages.
    - expression: "!variables.renews || variables.role == 'standby' && variables.annotations['leader'] != 'siaga-agent' || (variables.role == 'primary' && timestamp(variables.annotations['renewTime']) < variables.until)"
      messageExpression: "variables.role == 'primary' ? 'the primacy of this city ended at ' + string(variables.until) : 'this city has no permit to hold a leader lock'"
    - expression: "!variables.renews || variables.member == '' || variables.annotations['leader'] == variables.member"
      messageExpression: "'only the member ' + variables.member + ' may hold the leader lock of this city: another member may lack acknowledged writes that other cities have; Siaga compares them first'"
    - expression: "!('config' in variables.annotations) || variables.role == 'primary' && !variables.handing || variables.wasNoStandby || variables.staysStandby"
      message: "a city without primacy may not leave standby: ask for a move with spec.switchover of the FailoverPolicy. What keeps it there is valid JSON whose standby_cluster has a host, a port or a restore_command; its names are written without escapes, nothing is nested deeper than 9 levels, and besides lists and plain settings there are at most 4000 words"
    - expression: "!('config' in variables.annotations) || !variables.stepsDown"
      message: "this city holds primacy, and standby would stop its writes: ask for a move with spec.switchover of the FailoverPolicy"
---
# Judges nothing. While no policy with a binding takes Leases as parameters, the API server (seen with 1.36) stops watching them, and when one
# comes back it goes on with what it knew: permits that have ended, or "no params found", for ever. This policy and its binding keep it watching
# while no estate is bound, and while somebody has deleted the policy above. Who deletes both must restart the API server.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: siaga-permit-watch
  annotations:
    siaga.dev/revision: "1"
spec:
  failurePolicy: Ignore
  paramKind: {apiVersion: coordination.k8s.io/v1, kind: Lease}
  matchConstraints:
    resourceRules:
      - apiGroups: [coordination.k8s.io]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [leases]
    objectSelector:
      matchLabels: {siaga.dev/judged-by: nobody}
  validations:
    - expression: "true"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: siaga-permit-watch}
spec:
  policyName: siaga-permit-watch
  validationActions: [Audit]
  paramRef: {name: none, namespace: siaga-system, parameterNotFoundAction: Allow}
  matchResources:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: siaga-system}
