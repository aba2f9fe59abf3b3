#!/bin/sh
# Gives the quorum another certificate authority while it works (docs/quorum.md). If it stops, mend the cause and run it again.
#
# change-authority.sh CERTIFICATE KEY CONTEXT...   a kubectl context for each city
# NAMESPACE   where Siaga is installed
# SETTLE      seconds until a changed Secret is in use: a kubelet takes up to 90, and then an operator 30
#
# etcd shows a new certificate at once, but reads whom it believes only when it starts. And with each certificate
# cert-manager writes only that one's authority into ca.crt. So all must believe both before the first is issued.
# shellcheck disable=SC2086 # lists of words
set -eu
: "${NAMESPACE:=siaga-system}" "${SETTLE:=150}"
AUTHORITY=siaga-quorum-authority
OF_MEMBERS="siaga-quorum-server siaga-quorum-peer"
OF_CLIENTS="siaga-quorum siaga-quorum-root"

fail() { echo "change-authority: $*" >&2; exit 1; }
q() { kubectl --context "$city" -n "$NAMESPACE" "$@"; }
secret_of() { q get "certificates.cert-manager.io/$1" -o 'jsonpath={.spec.secretName}'; }
encoded() { q get "secret/$1" -o "jsonpath={.data.$2\\.crt}"; }
ready() { q rollout status statefulset/siaga-quorum --timeout=5m || fail "the member in $city isn't ready: mend it"; }
settle() { echo "Waiting $SETTLE s, until the Pods use that."; sleep "$SETTLE"; }

# One at a time, and only while all others work: a majority always answers.
restart_members() {
  for next in $cities; do
    for city in $cities; do ready >/dev/null; done
    city=$next
    q rollout restart statefulset/siaga-quorum
    ready
  done
}

# believe AUTHORITIES CERTIFICATE...
believe() {
  authorities=$1
  shift
  for name in "$@"; do
    q patch "secret/$(secret_of "$name")" --type=merge -p "{\"data\": {\"ca.crt\": \"$authorities\"}}"
  done
}

reissue() {
  for name in "$@"; do
    secret=$(secret_of "$name")
    q delete "secret/$secret"
    tries=60
    until q get "secret/$secret" >/dev/null 2>&1; do
      tries=$((tries - 1))
      [ "$tries" -gt 0 ] || fail "cert-manager in $city doesn't issue $name: describe that Certificate"
      sleep 2
    done
    encoded "$secret" tls | openssl base64 -d -A | openssl verify -partial_chain -CAfile "$certificate" >/dev/null ||
      fail "$name in $city isn't from $certificate: its issuer must sign with the Secret $AUTHORITY, and nothing may put the old one back"
  done
}

[ $# -ge 3 ] || fail "usage: change-authority.sh CERTIFICATE KEY CONTEXT..."
certificate=$1 key=$2
shift 2
cities=$(printf '%s\n' "$@" | sort -u)
named=$(echo "$cities" | grep -c .)

openssl x509 -in "$certificate" -noout -text | grep -q CA:TRUE || fail "$certificate is no authority: it needs basicConstraints CA:TRUE"
openssl verify -partial_chain -CAfile "$certificate" "$certificate" >/dev/null || fail "$certificate isn't valid now: make another one"
[ "$(openssl x509 -in "$certificate" -noout -pubkey)" = "$(openssl pkey -in "$key" -pubout)" ] || fail "$key isn't the key of $certificate"

believed=$(openssl base64 -A <"$certificate")
for city in $cities; do
  kubectl --context "$city" -n cert-manager get "secret/$AUTHORITY" -o name >/dev/null ||
    fail "the Secret cert-manager/$AUTHORITY can't be read in $city: with another issuer, take these steps by hand"
  settings=$(q get deployment/siaga -o 'jsonpath={.spec.template.spec.containers[0].envFrom[0].configMapRef.name}')
  members=$(q get "configmap/$settings" -o 'jsonpath={.data.SIAGA_QUORUM_ENDPOINTS}' | awk -F, '{print NF}')
  [ "$members" = "$named" ] || fail "the operator in $city knows $members members, and you named $named: name every city, or the others lock it out"
  ready >/dev/null
  for name in $OF_MEMBERS $OF_CLIENTS; do
    believed="$believed $(encoded "$(secret_of "$name")" ca)"
  done
done
all=$(printf '%s\n' $believed | sort -u | while read -r each; do printf %s "$each" | openssl base64 -d -A; echo; done | grep . | openssl base64 -A)

echo "1 of 4: all believe both authorities."
for city in $cities; do believe "$all" $OF_MEMBERS $OF_CLIENTS; done
restart_members
settle

echo "2 of 4: the members get new certificates."
for city in $cities; do
  # Through a pipe: others on this machine can read arguments.
  printf '{"data": {"tls.crt": "%s", "tls.key": "%s", "ca.crt": null}}' "$(openssl base64 -A <"$certificate")" "$(openssl base64 -A <"$key")" |
    kubectl --context "$city" -n cert-manager patch "secret/$AUTHORITY" --type=merge --patch-file=/dev/stdin
  reissue $OF_MEMBERS
  # A member that restarts now must still let the old certificates in.
  believe "$all" $OF_MEMBERS
done
settle

echo "3 of 4: the operators and root get new certificates."
for city in $cities; do reissue $OF_CLIENTS; done
settle

echo "4 of 4: the members forget the old authority."
for city in $cities; do
  new=$(encoded siaga-quorum-root ca)
  believe "$new" $OF_MEMBERS
done
restart_members
echo "Done. Put $certificate and $key into your secret store."
