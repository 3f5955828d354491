sed -i 's/greeter/{{ Release.Name }}/' /root/greeter/templates/*.yaml
