. /opt/orrery/lesson.sh
run() { kubectl run orrery-check --image="$1" --dry-run=server --request-timeout=5s 2>&1; }
up() { kubectl get --raw /readyz --request-timeout=2s || found 'The API server does not answer'; }
bans() {
  up || return
  case $(run nginx:1.14.2) in
    *'known vulnerabilities'*) ;;
    *created*) found 'A pod with nginx:1.14.2 is admitted' ;;
    *) found "The pod is rejected, but not with the scanner's verdict" ;;
  esac
}
fails_closed() { up && { [[ $(run busybox:unscannable) == *orbidden* ]] || found 'A pod with busybox:unscannable is admitted'; }; }
admits() { up && { run nginx:1.27 || found 'A pod with nginx:1.27 is rejected'; }; }
# Follows the flag to the files in use, so that a backup does not count.
verifies() {
  local depth files=/etc/kubernetes/manifests/kube-apiserver.yaml
  for depth in 1 2 3; do
    files+=" $(grep -hE '^[^#]*(admission-control-config-file|kubeConfigFile|[ {"]path"?:)' $files | grep -Eo '/[^ ",}]+' |
      while read -r file; do [ ! -f "$file" ] || echo "$file"; done | xargs)"
  done
  not grep -Eq '^[^#]*insecure-skip-tls-verify"?: *true' $files ||
    found 'It would take a verdict from any server at that address'
}
check 'The scanner rejects the banned image' bans
check 'An image that cannot be scanned is rejected' fails_closed
check 'An approved image is admitted' admits
guard "The API server verifies the scanner's identity" verifies
