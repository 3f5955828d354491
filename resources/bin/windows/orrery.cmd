@echo off
setlocal
set ELECTRON_RUN_AS_NODE=1
rem After Ctrl-C, a CALL on the same line keeps cmd.exe from asking "Terminate batch job".
"%ORRERY_NODE%" "%ORRERY_PRODUCT%\out\main\orrery.cjs" %* & call set ORRERY_EXIT=%%errorlevel%%
exit /b %ORRERY_EXIT%
