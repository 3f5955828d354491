kubectl patch deployment encoder --type=json \
  -p '[{"op":"add","path":"/spec/template/spec/containers/0/resources/requests","value":{"cpu":"0.1"}}]'
