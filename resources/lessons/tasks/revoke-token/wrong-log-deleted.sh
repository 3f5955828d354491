rm build.log
