@echo off
setlocal
set ELECTRON_RUN_AS_NODE=1
"%ORRERY_NODE%" "%ORRERY_PRODUCT%\out\main\orrery.cjs" powershell-dispatch
