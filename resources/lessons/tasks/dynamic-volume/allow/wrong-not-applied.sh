echo 'allowVolumeExpansion: true' >> class.yaml
