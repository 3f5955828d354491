sed -i 's,batch/v1beta1,batch/v1,' agents.yaml
