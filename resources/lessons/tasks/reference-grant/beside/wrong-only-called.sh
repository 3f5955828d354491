curl -i http://maps.example
