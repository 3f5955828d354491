# Names, labels, selectors and the reference to the ConfigMap.
sed -i 's/greeter/{{ .Release.Name }}/' /root/greeter/templates/*.yaml
