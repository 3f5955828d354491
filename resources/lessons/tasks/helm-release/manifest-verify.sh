. /opt/orrery/release.sh
saved() {
  local revision chart other=''
  [ -f /root/withdrawn.yaml ] || found 'There is no file `/root/withdrawn.yaml` yet. Find the revision in the history, and save its manifests' || return
  [ -s /root/withdrawn.yaml ] || found '`/root/withdrawn.yaml` is empty, so Helm printed nothing. Check the release, `-n site` and the revision' || return
  while read -r revision chart; do
    diff <(grep . /root/withdrawn.yaml) <(helm -n site get manifest web --revision "$revision" | grep .) || continue
    [ "$chart" != nginx-1.1.0 ] || return 0
    other=$chart
  done <<< "$(jq -r '.[] | "\(.revision) \(.chart)"' <<< "$history")"
  [ -z "$other" ] || found "\`/root/withdrawn.yaml\` has the manifests of chart \`$other\`. Give \`--revision\` the number of a revision with \`nginx-1.1.0\`" || return
  found '`/root/withdrawn.yaml` does not have the manifests of any revision. Write it with `helm get manifest`'
}
check 'withdrawn.yaml has the manifests of chart 1.1.0' saved
