def log = new File(basedir, 'build.log').text
assert log.contains('all modules: 3 tests, 30 schedules each: 1 flaky, 2 passed')
assert log =~ /racy \.+ FAILURE/
assert log =~ /named \.+ SUCCESS/
assert log =~ /replay it with: .*-Dheddle.schedule=target.heddle.test/
// A schedule outside of the modules is replayed only in the module that has its test.
def replay = log.substring(log.lastIndexOf('Building racy'))
assert replay =~ /(?s)1 passed.*Building named.*the schedule belongs to another module/
// The replay keeps the summary of the search.
assert new File(basedir, 'racy/target/heddle/test/index.html').text.contains('1 flaky')
return true
