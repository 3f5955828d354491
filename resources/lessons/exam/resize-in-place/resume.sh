. /opt/orrery/lesson.sh
# The reboot replaced the container. That counts only if the candidate had replaced the pod.
happened '^api [^ ]+ [a-z]+ pods/eviction {{param.ns}}/encoder( |$)|^api [^ ]+ delete[a-z]* pods {{param.ns}}/encoder( |$)' ||
  remember pod/encoder '.status.containerStatuses[0].containerID' -n {{param.ns}}
