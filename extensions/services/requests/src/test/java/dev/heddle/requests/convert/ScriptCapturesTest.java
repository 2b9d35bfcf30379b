package dev.heddle.requests.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.requests.draft.ReplyCapture;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptCapturesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '@', quoteCharacter = '~', textBlock = """
            pm.globals.set('x', pm.response.json().a[0]['b-c'])                         @ response.body.a[0]["b-c"]
            pm.test('t', () => { pm.environment.set('x', pm.response.json()?.id) })     @ response.body.id
            a.forEach(b => postman.setGlobalVariable('x', JSON.parse(responseBody).id)) @ response.body.id
            const {id, user: u} = pm.response.json(); pm.globals.set('x', u.name)       @ response.body.user.name
            let j; j = 1; j = pm.response.json().a || {}; pm.globals.set('x', j.b)      @ response.body.a.b
            var responseBody = pm.response.json(); pm.globals.set('x', responseBody.id) @ response.body.id
            pm.globals.set('x', String(pm.response.json().id || 7))                     @ response.body.id
            var response = pm.response.json(); pm.globals.set('x', response.token)      @ response.body.token
            const j = pm.response.json(), d = j.data || j; pm.globals.set('x', d.id)    @ response.body.data.id
            pm.globals.set('x', pm.response.json().id || pm.environment.get('id'))      @ response.body.id
            const {a = [], id, ...rest,} = pm.response.json(); pm.globals.set('x', id)  @ response.body.id
            pm.globals.set(name, 1); pm.globals.set('x', pm.response.text())            @ response.body
            pm.globals.set('x', postman.getResponseHeader('ETag'))          @ response.headers.valueOf("ETag")
            if (a) { pm.globals.set('x', responseBody) } else { pm.globals.set('x', '') } @ response.body
            """)
    void aPartOfTheReplyIsCapturedWhereverTheScriptSetsIt(String script, String expression) {
        List<ReplyCapture> captures = ScriptCaptures.ofPostman(script).captures();

        assertEquals(List.of("x " + expression),
                captures.stream().map(capture -> capture.variable() + " " + capture.expression()).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"new Date()", "pm.response.json().n - 1", "pm.response.json().items.length",
        "pm.response.json()['a\"b']", "'Bearer ' + pm.response.json().token", "pm.response.headers.get('a\"b')"})
    void anyOtherValueIsOnlyNamed(String value) {
        assertEquals(new ScriptCaptures(List.of(), List.of("x")),
                ScriptCaptures.ofPostman("pm.globals.set('x', " + value + ")"));
    }
}
