. /opt/orrery/lesson.sh
check 'Pod reports is Ready' ready pod/reports
guard 'Pod reports is still the same pod' saying 'It was deleted and created again. Choose Go back… to return to before that' \
  unchanged pod/reports .metadata.uid
