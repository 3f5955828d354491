. /opt/orrery/lesson.sh
check 'render runs with 200m of CPU' conforms pod/render '.status.containerStatuses[0].resources
  | amount("a CPU request of"; .requests.cpu; "200m"; "200m"), amount("a CPU limit of"; .limits.cpu; "200m"; "200m")'
check 'It was resized in place' saying 'Pod `render` has not been resized yet. If you replaced it, resize it to 150m, and then to 200m' \
  happened ' pods/resize default/render'
