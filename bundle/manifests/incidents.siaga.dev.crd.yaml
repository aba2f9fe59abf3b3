---
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "incidents.siaga.dev"
spec:
  group: "siaga.dev"
  names:
    kind: "Incident"
    categories:
    - "siaga"
    plural: "incidents"
    shortNames:
    - "inc"
    singular: "incident"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.severity"
      name: "Severity"
      priority: 0
      type: "string"
    - jsonPath: ".status.phase"
      name: "Phase"
      priority: 0
      type: "string"
    - jsonPath: ".spec.title"
      name: "Title"
      priority: 0
      type: "string"
    - jsonPath: ".status.escalations"
      name: "Escalations"
      priority: 0
      type: "integer"
    - jsonPath: ".status.conditions[?(@.type==\"Accepted\")].status"
      name: "Accepted"
      priority: 1
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Notified\")].status"
      name: "Notified"
      priority: 1
      type: "string"
    - jsonPath: ".status.siagaLevel"
      name: "Level"
      priority: 1
      type: "string"
    - jsonPath: ".status.measures.restoreSeconds"
      name: "Restored"
      priority: 1
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "One incident: declared, acknowledged, mitigated, resolved, and\
          \ closed with its postmortem. Humans fill in the spec step by step."
        properties:
          spec:
            description: "What humans say of the incident. Times are RFC 3339 such\
              \ as 2026-11-20T12:00:00Z; durations are text such as 10m."
            properties:
              acknowledged:
                description: "Who took it on, and when. Ends the escalation."
                properties:
                  at:
                    description: "When (RFC 3339), such as 2026-11-20T12:00:00Z."
                    maxLength: 40
                    minLength: 20
                    pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                    type: "string"
                  by:
                    description: "Who: a name, or siaga."
                    maxLength: 100
                    minLength: 1
                    type: "string"
                required:
                - "at"
                - "by"
                type: "object"
                x-kubernetes-validations:
                - message: "at is no time of this century: write it as 2026-11-20T12:00:00Z"
                  rule: "timestamp(self.at) >= timestamp('2000-01-01T00:00:00Z')"
              affected:
                default: {}
                description: "The blast radius."
                properties:
                  cities:
                    description: "Cities, as the FailoverPolicy names them."
                    items:
                      maxLength: 63
                      minLength: 1
                      type: "string"
                    maxItems: 20
                    type: "array"
                  databases:
                    description: "Databases."
                    items:
                      maxLength: 63
                      minLength: 1
                      type: "string"
                    maxItems: 50
                    type: "array"
                  services:
                    description: "Services."
                    items:
                      maxLength: 63
                      minLength: 1
                      type: "string"
                    maxItems: 50
                    type: "array"
                type: "object"
              calmSince:
                description: "Since when the measurement that declared it is healthy\
                  \ again. Written by Siaga."
                maxLength: 40
                pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                type: "string"
              can:
                description: "A report of conditions, actions and needs for the stakeholders.\
                  \ Give it a new time whenever it changes."
                properties:
                  actions:
                    description: "What is being done, and by whom."
                    items:
                      properties:
                        what:
                          description: "What is being done."
                          maxLength: 200
                          minLength: 1
                          type: "string"
                        who:
                          description: "By whom."
                          maxLength: 100
                          minLength: 1
                          type: "string"
                      required:
                      - "what"
                      - "who"
                      type: "object"
                    maxItems: 20
                    minItems: 1
                    type: "array"
                  at:
                    description: "When (RFC 3339). A later time makes it a new report."
                    maxLength: 40
                    minLength: 20
                    pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                    type: "string"
                  by:
                    description: "Who reports."
                    maxLength: 100
                    minLength: 1
                    type: "string"
                  conditions:
                    description: "What is the case."
                    properties:
                      blastRadius:
                        description: "Which services, cities and databases it touches."
                        maxLength: 200
                        minLength: 1
                        type: "string"
                      severity:
                        description: "How severe it is held to be."
                        maxLength: 4
                        minLength: 4
                        pattern: "^SEV[1-4]$"
                        type: "string"
                      state:
                        description: "Its current state, such as ongoing."
                        maxLength: 63
                        minLength: 1
                        type: "string"
                      summary:
                        description: "What users notice."
                        maxLength: 300
                        minLength: 1
                        type: "string"
                      type:
                        description: "What kind of trouble, such as Errors."
                        maxLength: 63
                        minLength: 1
                        type: "string"
                    required:
                    - "blastRadius"
                    - "severity"
                    - "state"
                    - "summary"
                    - "type"
                    type: "object"
                  needs:
                    description: "What is needed from others."
                    items:
                      maxLength: 200
                      minLength: 1
                      type: "string"
                    maxItems: 20
                    type: "array"
                required:
                - "actions"
                - "at"
                - "by"
                - "conditions"
                type: "object"
                x-kubernetes-validations:
                - message: "at is no time of this century: write it as 2026-11-20T12:00:00Z"
                  rule: "timestamp(self.at) >= timestamp('2000-01-01T00:00:00Z')"
              cause:
                description: "Which cause it has, when Siaga declared it: one cause\
                  \ has one open incident."
                maxLength: 253
                minLength: 1
                type: "string"
              closed:
                description: "Who closed it, and when. Needs the postmortem unless\
                  \ it is a SEV4."
                properties:
                  at:
                    description: "When (RFC 3339), such as 2026-11-20T12:00:00Z."
                    maxLength: 40
                    minLength: 20
                    pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                    type: "string"
                  by:
                    description: "Who: a name, or siaga."
                    maxLength: 100
                    minLength: 1
                    type: "string"
                required:
                - "at"
                - "by"
                type: "object"
                x-kubernetes-validations:
                - message: "at is no time of this century: write it as 2026-11-20T12:00:00Z"
                  rule: "timestamp(self.at) >= timestamp('2000-01-01T00:00:00Z')"
              declared:
                description: "Who declared it, and when."
                properties:
                  at:
                    description: "When (RFC 3339), such as 2026-11-20T12:00:00Z."
                    maxLength: 40
                    minLength: 20
                    pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                    type: "string"
                  by:
                    description: "Who: a name, or siaga."
                    maxLength: 100
                    minLength: 1
                    type: "string"
                required:
                - "at"
                - "by"
                type: "object"
                x-kubernetes-validations:
                - message: "at is no time of this century: write it as 2026-11-20T12:00:00Z"
                  rule: "timestamp(self.at) >= timestamp('2000-01-01T00:00:00Z')"
              mergedInto:
                description: "The incident of this namespace that goes on instead\
                  \ of this one; neither closed nor merged itself."
                maxLength: 253
                minLength: 1
                type: "string"
              mitigation:
                description: "What ended the harm for now."
                properties:
                  at:
                    description: "When (RFC 3339), such as 2026-11-20T12:00:00Z."
                    maxLength: 40
                    minLength: 20
                    pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                    type: "string"
                  by:
                    description: "Who: a name, or siaga."
                    maxLength: 100
                    minLength: 1
                    type: "string"
                  text:
                    description: "What, in words."
                    maxLength: 500
                    minLength: 1
                    type: "string"
                required:
                - "at"
                - "by"
                - "text"
                type: "object"
                x-kubernetes-validations:
                - message: "at is no time of this century: write it as 2026-11-20T12:00:00Z"
                  rule: "timestamp(self.at) >= timestamp('2000-01-01T00:00:00Z')"
              observations:
                description: "What was learned after it was declared, such as the\
                  \ bytes that a lost primary held when it came back; oldest first.\
                  \ Written by Siaga onto the timeline, also after the resolution.\
                  \ No stakeholder update: those are in updates."
                items:
                  properties:
                    at:
                      description: "When (RFC 3339), such as 2026-11-20T12:00:00Z."
                      maxLength: 40
                      minLength: 20
                      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                      type: "string"
                    by:
                      description: "Who: a name, or siaga."
                      maxLength: 100
                      minLength: 1
                      type: "string"
                    text:
                      description: "What, in words."
                      maxLength: 500
                      minLength: 1
                      type: "string"
                  required:
                  - "at"
                  - "by"
                  - "text"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "at is no time of this century: write it as 2026-11-20T12:00:00Z"
                    rule: "timestamp(self.at) >= timestamp('2000-01-01T00:00:00Z')"
                maxItems: 50
                type: "array"
              postmortem:
                description: "What was learned. Without blame: it asks what allowed\
                  \ it, never who did it."
                properties:
                  collateralDamage:
                    description: "What else was harmed by it; 'none' when nothing\
                      \ was."
                    maxLength: 2000
                    minLength: 1
                    type: "string"
                  followUps:
                    description: "What keeps this from happening again. Overdue ones\
                      \ are chased daily."
                    items:
                      properties:
                        action:
                          description: "What shall be done."
                          maxLength: 200
                          minLength: 1
                          type: "string"
                        done:
                          default: false
                          description: "True once it is done."
                          type: "boolean"
                        due:
                          description: "Until which day, such as 2026-12-31; it ends\
                            \ with that day in UTC."
                          maxLength: 10
                          minLength: 10
                          pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"
                          type: "string"
                        link:
                          description: "Where it is tracked."
                          maxLength: 500
                          minLength: 1
                          type: "string"
                        owner:
                          description: "Who sees to it."
                          maxLength: 100
                          minLength: 1
                          type: "string"
                      required:
                      - "action"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "due is no day of this century: write it as 2026-12-31"
                        rule: "!has(self.due) || timestamp(self.due + 'T00:00:00Z')\
                          \ >= timestamp('2000-01-01T00:00:00Z')"
                    maxItems: 30
                    type: "array"
                  impact:
                    description: "Who noticed what, for how long, how many of them."
                    maxLength: 2000
                    minLength: 1
                    type: "string"
                  meetingAt:
                    description: "When it is or was met about (RFC 3339)."
                    maxLength: 40
                    pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                    type: "string"
                  owner:
                    description: "Who sees to it that this is written, met about and\
                      \ kept."
                    maxLength: 100
                    minLength: 1
                    type: "string"
                  permanentFix:
                    description: "What ends the cause for good."
                    maxLength: 2000
                    minLength: 1
                    type: "string"
                  rootCause:
                    description: "What allowed it to happen. Ask why again until the\
                      \ answer is no longer a symptom, and never a person."
                    maxLength: 2000
                    minLength: 1
                    type: "string"
                  temporaryFix:
                    description: "What ended the harm for now."
                    maxLength: 2000
                    minLength: 1
                    type: "string"
                  timelineComplete:
                    default: false
                    description: "True once somebody has compared the timeline with\
                      \ what people remember."
                    type: "boolean"
                  wentWell:
                    description: "What worked and shall stay so."
                    maxLength: 2000
                    minLength: 1
                    type: "string"
                type: "object"
              reopenings:
                description: "Each time it came back: who says so, when, and why.\
                  \ Earlier steps with earlier times no longer count. When there are\
                  \ 20, replace the last one."
                items:
                  properties:
                    at:
                      description: "When (RFC 3339), such as 2026-11-20T12:00:00Z."
                      maxLength: 40
                      minLength: 20
                      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                      type: "string"
                    by:
                      description: "Who: a name, or siaga."
                      maxLength: 100
                      minLength: 1
                      type: "string"
                    text:
                      description: "What, in words."
                      maxLength: 500
                      minLength: 1
                      type: "string"
                  required:
                  - "at"
                  - "by"
                  - "text"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "at is no time of this century: write it as 2026-11-20T12:00:00Z"
                    rule: "timestamp(self.at) >= timestamp('2000-01-01T00:00:00Z')"
                maxItems: 20
                type: "array"
              resolution:
                description: "What ended the cause."
                properties:
                  at:
                    description: "When (RFC 3339), such as 2026-11-20T12:00:00Z."
                    maxLength: 40
                    minLength: 20
                    pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                    type: "string"
                  by:
                    description: "Who: a name, or siaga."
                    maxLength: 100
                    minLength: 1
                    type: "string"
                  text:
                    description: "What, in words."
                    maxLength: 500
                    minLength: 1
                    type: "string"
                required:
                - "at"
                - "by"
                - "text"
                type: "object"
                x-kubernetes-validations:
                - message: "at is no time of this century: write it as 2026-11-20T12:00:00Z"
                  rule: "timestamp(self.at) >= timestamp('2000-01-01T00:00:00Z')"
              resolveWithin:
                description: "Within which time it must be resolved before its level\
                  \ rises. By default what the response table says."
                maxLength: 16
                minLength: 2
                pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                type: "string"
              respondWithin:
                description: "Within which time it must be acknowledged before the\
                  \ next contact is notified. By default what the response table says."
                maxLength: 16
                minLength: 2
                pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                type: "string"
              roles:
                description: "Who holds which role: IncidentCommander, CommunicationsLead,\
                  \ TechnicalLead."
                items:
                  properties:
                    person:
                      description: "The person's name. It never leaves the cluster."
                      maxLength: 100
                      minLength: 1
                      type: "string"
                    role:
                      description: "IncidentCommander (decides), CommunicationsLead\
                        \ (informs stakeholders) or TechnicalLead (repairs)."
                      maxLength: 40
                      minLength: 1
                      type: "string"
                  required:
                  - "person"
                  - "role"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "unknown role: use IncidentCommander, CommunicationsLead\
                      \ or TechnicalLead"
                    rule: "self.role in ['IncidentCommander', 'CommunicationsLead',\
                      \ 'TechnicalLead']"
                maxItems: 3
                type: "array"
              runbooks:
                description: "Where to read what to do."
                items:
                  maxLength: 500
                  minLength: 1
                  pattern: "^https?://.+$"
                  type: "string"
                maxItems: 10
                type: "array"
              settle:
                default: "10m"
                description: "How long the measurement that declared it must stay\
                  \ healthy before a SEV3 or SEV4 resolves itself. SEV1 and SEV2 never\
                  \ do."
                maxLength: 16
                minLength: 2
                pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                type: "string"
              severity:
                description: "SEV1 and SEV2 are major, up to SEV3 touches customers,\
                  \ SEV4 is internal. Siaga raises it in status when the incident\
                  \ isn't resolved in time."
                maxLength: 4
                minLength: 4
                pattern: "^SEV[1-4]$"
                type: "string"
              situation:
                description: "The row of the response table whose times hold, when\
                  \ it is one of them: ThreeCitiesDown, TwoOfThreeCitiesDown, OneStandbyCityDown,\
                  \ ReportingDownEverywhere, MainDownBackupAlive, ReportingDownInOneCity\
                  \ or SlowFromSpike."
                maxLength: 40
                minLength: 1
                pattern: "^(ThreeCitiesDown|TwoOfThreeCitiesDown|OneStandbyCityDown|ReportingDownEverywhere|MainDownBackupAlive|ReportingDownInOneCity|SlowFromSpike)$"
                type: "string"
              summary:
                description: "What was known when it was declared; the first entry\
                  \ of the timeline."
                maxLength: 1000
                type: "string"
              title:
                description: "What is wrong, in one line."
                maxLength: 200
                minLength: 1
                type: "string"
              traceID:
                description: "The OpenTelemetry trace of the failover that it was\
                  \ declared for, if tracing is on. Written by Siaga."
                maxLength: 32
                minLength: 32
                pattern: "^[0-9a-f]{32}$"
                type: "string"
              updates:
                description: "The updates for the stakeholders, oldest first. Due\
                  \ every 15m at SEV1, 30m at SEV2, 1h at SEV3, 24h at SEV4."
                items:
                  properties:
                    at:
                      description: "When (RFC 3339), such as 2026-11-20T12:00:00Z."
                      maxLength: 40
                      minLength: 20
                      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                      type: "string"
                    by:
                      description: "Who: a name, or siaga."
                      maxLength: 100
                      minLength: 1
                      type: "string"
                    text:
                      description: "What, in words."
                      maxLength: 500
                      minLength: 1
                      type: "string"
                  required:
                  - "at"
                  - "by"
                  - "text"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "at is no time of this century: write it as 2026-11-20T12:00:00Z"
                    rule: "timestamp(self.at) >= timestamp('2000-01-01T00:00:00Z')"
                maxItems: 200
                type: "array"
            required:
            - "declared"
            - "severity"
            - "title"
            type: "object"
            x-kubernetes-validations:
            - message: "mitigation skips a state: fill in acknowledged first"
              rule: "!has(self.mitigation) || has(self.acknowledged)"
            - message: "resolution skips a state: fill in mitigation first"
              rule: "!has(self.resolution) || has(self.mitigation) || has(self.calmSince)\
                \ || has(self.reopenings)"
            - message: "closed skips a state: fill in resolution first"
              rule: "!has(self.closed) || has(self.resolution) || has(self.calmSince)\
                \ || has(self.reopenings)"
            - message: "acknowledged.at lies before declared.at: write when it happened"
              rule: "!has(self.acknowledged) || timestamp(self.acknowledged.at) >=\
                \ timestamp(self.declared.at)"
            - message: "mitigation.at lies before acknowledged.at: write when it happened"
              rule: "!has(self.mitigation) || !has(self.acknowledged) || timestamp(self.mitigation.at)\
                \ >= timestamp(self.acknowledged.at) || (has(self.reopenings) && self.reopenings.exists(r,\
                \ timestamp(r.at) >= timestamp(self.mitigation.at)))"
            - message: "resolution.at lies before mitigation.at: write when it happened"
              rule: "!has(self.resolution) || !has(self.mitigation) || timestamp(self.resolution.at)\
                \ >= timestamp(self.mitigation.at) || (has(self.reopenings) && self.reopenings.exists(r,\
                \ timestamp(r.at) >= timestamp(self.resolution.at)))"
            - message: "closed.at lies before resolution.at: write when it happened"
              rule: "!has(self.closed) || !has(self.resolution) || timestamp(self.closed.at)\
                \ >= timestamp(self.resolution.at) || (has(self.reopenings) && self.reopenings.exists(r,\
                \ timestamp(r.at) >= timestamp(self.closed.at)))"
            - message: "closing a SEV1, SEV2 or SEV3 needs its postmortem: fill in\
                \ postmortem.owner, rootCause, impact, collateralDamage, wentWell,\
                \ temporaryFix and permanentFix"
              rule: "!has(self.closed) || self.severity == 'SEV4' || (has(self.postmortem)\
                \ && has(self.postmortem.owner) && has(self.postmortem.rootCause)\
                \ && has(self.postmortem.impact) && has(self.postmortem.collateralDamage)\
                \ && has(self.postmortem.wentWell) && has(self.postmortem.temporaryFix)\
                \ && has(self.postmortem.permanentFix))"
            - message: "closing needs a complete timeline: check it, then set postmortem.timelineComplete:\
                \ true"
              rule: "!has(self.closed) || self.severity == 'SEV4' || (has(self.postmortem)\
                \ && has(self.postmortem.timelineComplete) && self.postmortem.timelineComplete)"
            - message: "closing needs at least one follow-up action in postmortem.followUps,\
                \ each with owner and due: what keeps this from happening again?"
              rule: "!has(self.closed) || self.severity == 'SEV4' || (has(self.postmortem)\
                \ && has(self.postmortem.followUps) && self.postmortem.followUps.size()\
                \ > 0 && self.postmortem.followUps.all(f, has(f.owner) && has(f.due)))"
            - message: "closed and severity can't change at once: change the severity\
                \ first, and say why in updates"
              rule: "!has(self.closed) || has(oldSelf.closed) || self.severity ==\
                \ oldSelf.severity"
            - message: "declared can't be changed: all measures count from it"
              rule: "self.declared == oldSelf.declared"
            - message: "updates can only grow: sent updates stay on record"
              rule: "!has(oldSelf.updates) || (has(self.updates) && self.updates.size()\
                \ >= oldSelf.updates.size())"
            - message: "reopenings can only grow"
              rule: "!has(oldSelf.reopenings) || (has(self.reopenings) && self.reopenings.size()\
                \ >= oldSelf.reopenings.size())"
            - message: "observations can only grow: what was learned stays on record"
              rule: "!has(oldSelf.observations) || (has(self.observations) && self.observations.size()\
                \ >= oldSelf.observations.size())"
            - message: "respondWithin, resolveWithin and settle must be more than\
                \ zero: leave them out for the usual times"
              rule: "(!has(self.respondWithin) || (self.respondWithin.endsWith('d')\
                \ ? timestamp(int(self.respondWithin.replace('d', '')) * 86400) -\
                \ timestamp(0) : duration(self.respondWithin)) > duration('0s')) &&\
                \ (!has(self.resolveWithin) || (self.resolveWithin.endsWith('d') ?\
                \ timestamp(int(self.resolveWithin.replace('d', '')) * 86400) - timestamp(0)\
                \ : duration(self.resolveWithin)) > duration('0s')) && (!has(self.settle)\
                \ || (self.settle.endsWith('d') ? timestamp(int(self.settle.replace('d',\
                \ '')) * 86400) - timestamp(0) : duration(self.settle)) > duration('0s'))"
            - message: "calmSince is no time of this century: it is written by Siaga"
              rule: "!has(self.calmSince) || timestamp(self.calmSince) >= timestamp('2000-01-01T00:00:00Z')"
            - message: "roles names a role twice: one person holds a role"
              rule: "!has(self.roles) || self.roles.all(r, self.roles.exists_one(o,\
                \ o.role == r.role))"
          status:
            description: "What Siaga makes of it: the phase, the timeline, who was\
              \ notified, how long it took."
            properties:
              canTold:
                description: "The time of the CAN report that was sent last (RFC 3339)."
                type: "string"
              conditions:
                description: "Accepted: every field of the spec could be honoured.\
                  \ Notified: all notifications were delivered. Answered: somebody\
                  \ took it on. Mirrored: another city can go on with it if this one\
                  \ is lost."
                items:
                  properties:
                    lastTransitionTime:
                      description: "Since when the status is what it is (RFC 3339)."
                      type: "string"
                    message:
                      description: "A sentence for a human: what happened, why, and\
                        \ what comes next."
                      type: "string"
                    observedGeneration:
                      description: "The generation of the spec that this condition\
                        \ describes."
                      type: "integer"
                    reason:
                      description: "One word for why, stable enough for scripts."
                      type: "string"
                    status:
                      description: "True, False or Unknown."
                      type: "string"
                    type:
                      description: "The aspect: an adjective."
                      type: "string"
                  type: "object"
                type: "array"
              deliveries:
                description: "Which entry was or will be sent to which sink."
                items:
                  properties:
                    at:
                      description: "When it may be tried next while Pending, when\
                        \ it ended otherwise (RFC 3339)."
                      type: "string"
                    attempts:
                      description: "How often it was tried."
                      type: "integer"
                    entry:
                      description: "The number of the timeline's entry."
                      type: "integer"
                    posted:
                      description: "Since when it waits to be sent (RFC 3339)."
                      type: "string"
                    purpose:
                      description: "Page: somebody is called. News: nobody is. End:\
                        \ it is over, or concerns this sink no longer."
                      type: "string"
                    recipients:
                      description: "Where a mail couldn't reach everybody at once:\
                        \ those who have it, and those who refused it."
                      items:
                        properties:
                          address:
                            description: "The address, as the notification settings\
                              \ have it."
                            type: "string"
                          refusal:
                            description: "Why it was refused for good; absent for\
                              \ one who has the mail."
                            type: "string"
                        type: "object"
                      maxItems: 100
                      type: "array"
                    sink:
                      description: "The sink, as the notification settings name it."
                      type: "string"
                    state:
                      description: "Pending, Delivered or GivenUp."
                      type: "string"
                    trouble:
                      description: "The last error."
                      type: "string"
                  type: "object"
                maxItems: 100
                type: "array"
              escalations:
                description: "How often the next contact was notified because nobody\
                  \ acknowledged."
                type: "integer"
              hearers:
                description: "Each sink that was or will be notified of the incident.\
                  \ All of them are notified of its end."
                items:
                  properties:
                    pages:
                      description: "The numbers of the entries that paged somebody\
                        \ there. For each PagerDuty has an alert of its own."
                      items:
                        type: "integer"
                      maxItems: 100
                      type: "array"
                    severity:
                      description: "The severity that was sent to it last; absent\
                        \ once the end was sent."
                      type: "string"
                    sink:
                      description: "The sink, as the notification settings name it."
                      type: "string"
                  type: "object"
                maxItems: 200
                type: "array"
              measures:
                description: "How long it took, as far as it is known."
                properties:
                  acknowledgeSeconds:
                    description: "From opening to acknowledgement (MTTA), in seconds."
                    type: "number"
                  mitigateSeconds:
                    description: "From opening to mitigation, in seconds."
                    type: "number"
                  repairSeconds:
                    description: "From acknowledgement to resolution (MTTR), in seconds."
                    type: "number"
                  restoreSeconds:
                    description: "From opening to resolution (MTRS = MTTA + MTTR),\
                      \ in seconds."
                    type: "number"
                type: "object"
              namedSeverity:
                description: "The spec's severity as last seen."
                type: "string"
              observationsTold:
                description: "How many of spec.observations are on the timeline."
                type: "integer"
              observedGeneration:
                description: "The generation of the spec that this status describes."
                type: "integer"
              openedAt:
                description: "When it was declared or, if later, reopened for the\
                  \ last time (RFC 3339)."
                type: "string"
              phase:
                description: "Declared, Acknowledged, Mitigated, Resolved, PostmortemPending,\
                  \ Closed, Reopened or Merged."
                type: "string"
              posted:
                description: "The number of the timeline's last entry whose recipients\
                  \ were found."
                type: "integer"
              raisedTo:
                description: "What not being resolved in time has raised the severity\
                  \ to."
                type: "string"
              related:
                description: "Other incidents of this namespace that were open at\
                  \ the same time or within an hour, and share a city, a service or\
                  \ a database; the nearest first."
                items:
                  properties:
                    name:
                      description: "Its name."
                      type: "string"
                    why:
                      description: "What they have in common."
                      type: "string"
                  type: "object"
                maxItems: 20
                type: "array"
              reopenings:
                description: "How many reopenings were dealt with."
                type: "integer"
              severity:
                description: "The severity that holds: the spec's, or what being overdue\
                  \ has made of it."
                type: "string"
              siagaLevel:
                description: "Readiness of the estate: Normal, Siaga 3, Siaga 2 or\
                  \ Siaga 1, the worst of this namespace's FailoverPolicies. It changes\
                  \ no more once the incident is resolved."
                type: "string"
              steps:
                description: "Each phase it entered, by whom and when, oldest first."
                items:
                  properties:
                    at:
                      description: "When (RFC 3339)."
                      type: "string"
                    by:
                      description: "By whom."
                      type: "string"
                    phase:
                      description: "The phase."
                      type: "string"
                  type: "object"
                maxItems: 64
                type: "array"
              timeline:
                description: "What happened, oldest first: at most a hundred entries,\
                  \ the steps among them."
                items:
                  properties:
                    at:
                      description: "When (RFC 3339)."
                      type: "string"
                    by:
                      description: "By whom."
                      type: "string"
                    kind:
                      description: "Why it is listed: one word, the reason of its\
                        \ Event."
                      type: "string"
                    number:
                      description: "Its number, never given twice."
                      type: "integer"
                    text:
                      description: "What happened, in words."
                      type: "string"
                  type: "object"
                maxItems: 100
                type: "array"
              timelineArchive:
                description: "The ConfigMap that keeps the removed entries, each one\
                  \ line of JSON in timeline.jsonl. It goes when the incident goes."
                type: "string"
              timelineDropped:
                description: "How many old entries were removed from the timeline:\
                  \ timelineArchive keeps them."
                type: "integer"
              timers:
                description: "When what falls due again and again last fell due."
                items:
                  properties:
                    at:
                      description: "When (RFC 3339)."
                      type: "string"
                    timer:
                      description: "RESPOND, RESOLVE, UPDATE, POSTMORTEM or FOLLOW_UP."
                      type: "string"
                  type: "object"
                maxItems: 8
                type: "array"
              updatesTold:
                description: "How many of spec.updates were sent."
                type: "integer"
              worstSeverity:
                description: "The worst severity it ever had. It decides whether a\
                  \ postmortem is owed."
                type: "string"
            type: "object"
        required:
        - "spec"
        type: "object"
    served: true
    storage: true
    subresources:
      status: {}
