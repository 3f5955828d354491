kubectl label pod reports team=green
