. /opt/orrery/site.sh
only_image() {
  runs_image localhost:5000/site:1.0 &&
    saying 'Deployment site has a volume. Remove it, so that the page comes from the image' \
      satisfies deployment/site '.spec.template.spec.volumes == null'
}
check 'Deployment site uses localhost:5000/site:1.0' only_image
check 'It has 2 ready replicas' rolled_out deployment/site 2
check 'They serve the site' has_heading 'Opening soon' 'Now open' 'The pods do not run the image that you built'
guard 'The registry has site:1.0' image_id 1.0
guard 'The site does not hold the token' saying 'The pushed image has the token in /usr/share/nginx/html' \
  not kubectl exec deployment/site --pod-running-timeout=1s -- grep -rq DEPLOY_TOKEN /usr/share/nginx/html
