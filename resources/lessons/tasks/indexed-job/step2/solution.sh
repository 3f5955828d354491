kubectl patch job crawl -p 'spec: {suspend: true}'
