. /opt/orrery/application.sh
fails() {
  deployed && saying 'No pod has failed yet' satisfies pods \
    'any(.items[].status.containerStatuses[]?; .state.waiting.reason // "" | test("ImagePull"))' -l "app=$app"
}
check 'Your Deployment asks for nginx:1.277' has_image nginx:1.277 'Change it with kubectl set image'
check 'Its new pod cannot start' fails
guard 'Your Service still answers' answers
