. /opt/orrery/lesson.sh
raised() {
  conforms job/pack '(amount("a sizeLimit of"; pod.volumes | named("work").emptyDir.sizeLimit; "50Mi"; "50Mi"),
    amount("an ephemeral-storage limit of"; main.resources.limits."ephemeral-storage"; "10Mi"; "10Mi"))
    + ". Change the file, save it, and replace the Job"'
}
ended() { raised && conforms job/pack 'must(.status.failed > 0; "is still running. It needs up to half a minute")'; }
check 'Only the sizeLimit of pack is raised' raised
check 'Its new pod has ended' ended
