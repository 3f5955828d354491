ssh node01 crictl pull nginx
ssh node01 crictl ps
