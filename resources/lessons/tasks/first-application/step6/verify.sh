. /opt/orrery/application.sh
settled() {
  deployed && saying "$app has \\(.status.replicas // 0) pods, of which \\(.status.readyReplicas // 0) are ready" rolled_out "deployment/$app" 2
}
check 'Your Deployment uses nginx:1.27 again' has_image nginx:1.27 'Take the update back'
check 'It has 2 pods, and both are ready' settled
guard 'Your Service still answers' answers
