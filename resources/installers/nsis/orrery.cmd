@echo off
setlocal
set ELECTRON_RUN_AS_NODE=1
rem After Ctrl-C, a CALL on the same line keeps cmd.exe from asking "Terminate batch job".
"%~dp0..\Orrery.exe" "%~dp0..\resources\app\out\main\orrery.cjs" %* & call set ORRERY_EXIT=%%errorlevel%%
exit /b %ORRERY_EXIT%
