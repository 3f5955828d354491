./bind.sh api node02
./bind.sh batch node02
./bind.sh db node01
