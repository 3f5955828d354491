./bind.sh db node02
./bind.sh batch node02
./bind.sh api node01
