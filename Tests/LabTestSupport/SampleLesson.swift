/// A small single-file lesson that has a prediction, a guard, a drawing and a final question.
package enum SampleLesson {
    package static let text = """
        ---
        points: 6
        minutes: 5
        prerequisites: 0, 10
        ---

        # Tea

        What does tea cost?

        ## A price

        A ConfigMap holds texts.

        **Do:** Create the ConfigMap `tea` with the price 10,
        and the ConfigMap `milk`.

        - **Hint:** Use kubectl.
        - **Hint:** `kubectl create configmap milk` <!-- when configmap/tea is there -->

        **See:** Both are stored.

        ```goals
        scene: versions configmap/tea
        goal: configmap/tea has {.data.price} = 10
        name: Tea costs 10
        zh: 茶的价格是 10
        goal: configmap/milk is there
        name: There is milk
        ```

        ```solution
        kubectl create configmap tea \\
        > --from-literal=price=10
        kubectl create configmap milk
        ```

        ## A second writer <!-- second -->

        Somebody else creates `tea`, too.

        **Predict:** What happens? <!-- twice -->

        - a) the price changes
        - b) the request is refused
        - **Answer:** b | refused
        - **If a:** Create never changes an object.
        - **Because:** A name exists once.

        Use the same command.

        **Do:** Create `tea` again.

        **See:** The server answered 409.

        ```goals
        goal: did request verb=create resource=configmaps status=409
        name: The request was refused
        keep: configmap/milk is there
        name: The milk stays
        ```

        ## Summary

        **Question:** Is tea still there?

        - **Answer:** yes
        - **Because:** Nobody deleted it.

        - Names are unique.

        ## More tea

        **Do:** Create the ConfigMap `more`.

        ```goals
        goal: configmap/more is there
        name: There is more
        ```

        """

    package static let translation = """
        # 茶

        茶多少钱？

        ## 价格

        **任务：** 创建 `tea`
        和 `milk`。

        - **提示：** 用 kubectl。
        - **提示：** 还缺 `milk`。

        **结果：** 两个都保存了。

        ## 第二个人

        **预测：** 会怎样？

        - a) 价格改变
        - b) 请求被拒绝
        - **答案：** b | 拒绝
        - **如果答 a：** 创建不会修改对象。
        - **原因：** 名称是唯一的。

        **任务：** 再次创建 `tea`。

        **结果：** 服务器回答 409。

        ## 小结

        **问题：** 茶还在吗？

        - **原因：** 没有人删除它。

        - 名称是唯一的。

        ## 更多

        **任务：** 创建 `more`。

        """
}
