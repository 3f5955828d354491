. /opt/orrery/lesson.sh
saved() {
  [ -s /root/build.txt ] || conforms pod/api 'must(any(.status.ephemeralContainerStatuses[]?; .state.running);
    "has no running ephemeral container. Add one with `kubectl debug api --image=busybox -c NEW-NAME --target=server -- sleep 3600`")' || return
  [ -e /root/build.txt ] || found 'There is no file /root/build.txt yet' || return
  [ -s /root/build.txt ] || found 'build.txt is empty, so the command failed. Use a container that targets server. The path is /proc/PID/root/data/build, with the PID that ps shows for /whoami' || return
  grep -q "$(echo api | md5sum | cut -c1-12)" /root/build.txt || found 'build.txt holds something other than the content of /data/build'
}
check "build.txt has the file's content" saved
