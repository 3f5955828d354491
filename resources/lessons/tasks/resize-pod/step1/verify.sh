. /opt/orrery/lesson.sh
check 'render runs with 200m of CPU' conforms pod/render \
  '.status.containerStatuses[0].resources | amount(.requests.cpu; "200m"), amount(.limits.cpu; "200m")'
check 'It was resized in place' saying 'No request has changed its resize subresource' happened ' pods/resize default/render'
