. /opt/orrery/lesson.sh
packaged() {
  local archive=/root/greeter-1.0.0.tgz version
  if [ ! -f $archive ]; then
    [ ! -f /root/greeter/greeter-1.0.0.tgz ] || found 'The archive is in `/root/greeter`. Move it to `/root`' || return
    version=$(yq .version /root/greeter/Chart.yaml)
    [ "$version" = 1.0.0 ] || found "\`Chart.yaml\` has \`version: $version\`. Change it to \`1.0.0\`, save, and package the chart" || return
    found "There is no \`$archive\` yet. Run \`helm package greeter\` in \`/root\`" || return
  fi
  version=$(helm show chart $archive | sed -n 's/^version: //p')
  [ "$version" = 1.0.0 ] ||
    found "The chart inside \`$archive\` has the version \`${version:-none}\`. Set \`version: 1.0.0\` in \`Chart.yaml\`, and package it again"
}
check 'greeter-1.0.0.tgz is version 1.0.0 of the chart' packaged
