kubectl label pod notes reports team=green
