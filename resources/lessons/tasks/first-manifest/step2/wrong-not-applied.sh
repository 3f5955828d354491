sed -i s/1.26/1.27/ hello.yaml
