mkdir -p ~/tls && pushd ~/tls > /dev/null
openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj "/CN=payroll.example.com" -keyout tls.key -out tls.crt 2> /dev/null
ls -l
