. /opt/orrery/lesson.sh
check 'The container requests 100m of CPU' conforms deployment/encoder 'main.resources
  | amount("a CPU request of"; .requests.cpu // .limits.cpu; "100m"; "100m")'
check 'encoder is updated and ready' rolled_out deployment/encoder 1
